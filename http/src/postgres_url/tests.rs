use super::connect_options_in;

/// Reads a URL, followed by the variables of its environment. Returns the mode of TLS, or the refusal.
fn outcome(settings: &str) -> String {
    let (url, variables) = settings.split_once(' ').unwrap_or((settings, ""));
    let variable = |name: &str| {
        variables.split(' ').find_map(|pair| pair.strip_prefix(name)?.strip_prefix('=')).map(str::to_owned)
    };
    match connect_options_in(&format!("postgres://{url}"), &variable) {
        Ok(options) => format!("{:?}", options.get_ssl_mode()),
        Err(error) => error.to_string(),
    }
}

#[test]
fn another_host_is_verified_unless_a_setting_says_otherwise() {
    for (settings, mode) in [
        ("db.example/shop", "VerifyFull"),
        ("192.0.2.1/shop?application_name=a", "VerifyFull"),
        ("[2001:db8::1]/shop", "VerifyFull"),
        ("localhost.example/shop", "VerifyFull"),
        ("localhost/shop?host=db.example", "VerifyFull"),
        ("localhost/shop?hostaddr=192.0.2.1", "VerifyFull"),
        ("localhost/shop PGHOSTADDR=192.0.2.1", "VerifyFull"),
        ("db.example/shop?ssl=true", "VerifyFull"),
        ("db.example/shop?ssl=false", "VerifyFull"),
        ("db.example/shop?sslmode=require", "Require"),
        ("db.example/shop?ssl-mode=disable", "Disable"),
        ("db.example/shop?sslmode=disable&sslmode=require", "Require"),
        ("db.example/shop?sslmode=prefer&ssl=true", "Require"),
        ("db.example/shop PGSSLMODE=disable", "Disable"),
        ("db.example/shop?sslmode=verify-full PGSSLMODE=disable", "VerifyFull"),
        ("localhost/shop", "Prefer"),
        ("127.0.0.2/shop", "Prefer"),
        ("[::1]/shop", "Prefer"),
        ("localhost/shop?hostaddr=::1", "Prefer"),
        ("%2Frun%2Fpostgresql/shop", "Prefer"),
        ("/shop?host=/run/postgresql", "Prefer"),
        ("localhost/shop?ssl=true", "Require"),
    ] {
        assert_eq!(outcome(settings), mode, "{settings}");
    }
}

#[test]
fn a_named_root_is_verified_in_every_mode_that_encrypts() {
    for (settings, mode) in [
        ("db.example/shop?sslrootcert=ours.pem SSL_CERT_FILE=ours.pem", "VerifyFull"),
        ("localhost/shop?sslrootcert=ours.pem SSL_CERT_FILE=ours.pem SSL_CERT_DIR=", "VerifyCa"),
        ("db.example/shop?sslmode=require&sslrootcert=%2Fours.pem SSL_CERT_FILE=/ours.pem", "VerifyCa"),
        ("db.example/shop PGSSLMODE=prefer PGSSLROOTCERT=ours.pem SSL_CERT_FILE=ours.pem", "VerifyCa"),
        ("db.example/shop?sslmode=require&extra-root-cert=ours.pem", "VerifyFull"),
        ("localhost/shop?sslrootcert=system PGSSLROOTCERT=ours.pem", "VerifyFull"),
        ("localhost/shop PGSSLROOTCERT=system", "VerifyFull"),
        ("db.example/shop?sslmode=disable PGSSLROOTCERT=ours.pem", "Disable"),
        ("db.example/shop?sslmode=require&sslrootcert= PGSSLROOTCERT=ours.pem", "Require"),
    ] {
        assert_eq!(outcome(settings), mode, "{settings}");
    }
}

#[test]
fn a_refusal_names_the_setting_and_the_remedy() {
    let shared = "extra-root-cert=FILE";
    for (settings, name, remedy) in [
        ("db.example/shop?sslmode=verify-full&sslrootcert=ours.pem", "`sslrootcert`", shared),
        ("db.example/shop?sslmode=verify-ca&ssl-ca=ours.pem SSL_CERT_FILE=public.pem", "`ssl-ca`", shared),
        ("db.example/shop?ssl-root-cert=a.pem SSL_CERT_FILE=a.pem SSL_CERT_DIR=/certs", "`ssl-root-cert`", shared),
        ("localhost/shop?sslmode=require PGSSLROOTCERT=ours.pem", "`PGSSLROOTCERT`", shared),
        ("db.example/shop?sslrootcert=a.pem&extra-root-cert=b.pem", "`sslrootcert`", "remove one"),
        ("db.example/shop?sslmode=require&ssl_root_cert=a.pem", "`ssl_root_cert`", "`sslrootcert`"),
        ("db.example/shop?sslmode=require&sslRootCert=a.pem", "`sslRootCert`", "`sslrootcert`"),
        ("db.example/shop?sslmode=require&ssl_ca=a.pem", "`ssl_ca`", "`sslrootcert`"),
        ("localhost/shop?extra_root_cert=a.pem", "`extra_root_cert`", "`extra-root-cert`"),
        ("db.example/shop?sslcrl=revoked.pem", "`sslcrl`", "remove it"),
        ("db.example/shop?sslmode=verify-ca", "`verify-ca`", "write `verify-full`"),
        ("db.example/shop?sslmode=verify_full", "`sslmode`", "verify-full"),
        ("db.example/shop PGSSLMODE=verify_full", "`PGSSLMODE`", "verify-full"),
        ("db.example/shop PGSSLMODE=", "`PGSSLMODE`", "verify-full"),
        ("db.example/shop?ssl=true PGSSLMODE=disable", "`PGSSLMODE`", "remove one"),
        ("db.example/shop?sslmode=disable&extra-root-cert=ours.pem", "`extra-root-cert`", "remove one"),
    ] {
        let refusal = outcome(settings);
        assert!(refusal.contains(name) && refusal.contains(remedy), "{settings}: {refusal}");
    }
}
