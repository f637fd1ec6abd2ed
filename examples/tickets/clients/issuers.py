"""Runs the program against an issuer on loopback, with the settings of the manual. The argument is the program."""

import datetime
import http.server
import ipaddress
import json
import ssl
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from credentials import FOLDER, KEYS, WITH_KEYS, assert_no_start, bearer, key_set, log_of, new_keys, post, run
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization

CERTIFICATE = f"{FOLDER.name}/issuer.pem"
LATER, FORGED = new_keys(), new_keys()


def write_certificate(path, key):
    name = x509.Name.from_rfc4514_string("CN=issuer")
    builder = x509.CertificateBuilder(name, name, key.public_key(), 1, datetime.datetime(2020, 1, 1), datetime.datetime(2120, 1, 1))
    builder = builder.add_extension(x509.SubjectAlternativeName([x509.IPAddress(ipaddress.ip_address("127.0.0.1"))]), False)
    with open(path, "wb") as file:
        file.write(builder.sign(key, hashes.SHA256()).public_bytes(serialization.Encoding.PEM))
        file.write(key.private_bytes(serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()))


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        body = self.server.body
        self.server.fetches += 1
        if body is not None:
            self.wfile.write(f"HTTP/1.0 200 OK\r\ncontent-length: {len(body)}\r\n\r\n{body}".encode())


class Issuer(http.server.HTTPServer):
    """Serves `body` over HTTPS, or hangs up if it is None."""

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(CERTIFICATE)
        self.socket = context.wrap_socket(self.socket, server_side=True)
        self.body, self.fetches = key_set(KEYS), 0
        self.settings = WITH_KEYS | {"TOKEN_KEYS": f"https://127.0.0.1:{self.server_port}/keys", "SSL_CERT_FILE": CERTIFICATE}
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def publish(self, body):
        """Returns when the program has dealt with the body, which its later fetches show."""
        self.body = body
        wanted, deadline = self.fetches + 3, time.monotonic() + 120
        while self.fetches < wanted:
            assert time.monotonic() < deadline, "the program does not refresh its keys"
            time.sleep(0.05)


def status(address, headers):
    return post(address, "/commands/OpenShow", json.dumps({"id": {"name": "gala"}, "capacity": 1, "price": 1}), headers)


def check_shape(settings, claims, variants):
    """A token with the claims passes. Each variant changes some, and has its expected status."""

    def check(address):
        for changes, expected in [({}, 200), *variants]:
            assert status(address, bearer(**{"tenant": None, "roles": None} | claims | changes)) == expected, (claims, changes)

    log_of(WITH_KEYS | settings, [check])


def check_keycloak():
    check_shape(
        {"TOKEN_TENANT_CLAIM": "organization", "TOKEN_ROLES_CLAIM": "/realm_access/roles"},
        {"aud": ["tickets", "account"], "organization": ["acme"], "realm_access": {"roles": ["offline_access", "staff"]}},
        [({"organization": {"acme": {"id": "1"}}}, 200), ({"organization": ["acme", "bolt"]}, 401), ({"organization": {"id": "1"}}, 401)],
    )


def check_auth0():
    roles = "https://tickets.example/roles"
    check_shape(
        {"TOKEN_TENANT_CLAIM": "org_id", "TOKEN_ROLES_CLAIM": roles},
        {"sub": "auth0|1", "org_id": "org_1", roles: ["staff"]},
        [({"org_id": None, "tenant": "a"}, 401), ({roles: None, "roles": ["staff"]}, 403)],
    )


def check_entra():
    issuer = "https://login.microsoftonline.com/{tenantid}/v2.0"
    acme, bolt = ({"tid": tenant, "iss": issuer.format(tenantid=tenant)} for tenant in ["acme", "bolt"])
    # Tokens of version 1.0 name their issuer differently.
    old_acme, old_bolt = ({"iss": f"https://sts.windows.net/{tenant}/"} for tenant in ["acme", "bolt"])
    shared, of_bolt = (json.loads(key_set(keys))["keys"][0] for keys in [KEYS, LATER])
    keys = json.dumps({"keys": [shared | {"issuer": issuer}, of_bolt | {"issuer": bolt["iss"]}]})
    check_shape(
        {"TOKEN_KEYS": keys, "TOKEN_ISSUER": issuer, "TOKEN_TENANT_CLAIM": "tid", "TOKEN_USER_CLAIM": "oid"},
        acme | {"oid": "1", "roles": ["staff"]},
        [(bolt, 200), (bolt | {"keys": LATER}, 200), ({"keys": LATER}, 401), ({"tid": "bolt"}, 401), ({"oid": None}, 401)]
        + [(old_acme, 200), (old_bolt, 401), (old_acme | {"keys": LATER}, 401), (bolt | old_bolt | {"keys": LATER}, 200)],
    )


def check_cognito():
    check_shape(
        {"TOKEN_AUDIENCE_CLAIM": "client_id", "TOKEN_TENANT": "acme", "TOKEN_ROLES_CLAIM": "cognito:groups"},
        {"aud": None, "client_id": "tickets", "token_use": "access", "cognito:groups": ["staff"]},
        [({"client_id": "other"}, 401), ({"client_id": None, "aud": "tickets", "token_use": "id"}, 401)],
    )


def check_rotation_under_load():
    issuer = Issuer()
    old, new, forged = (bearer(keys=keys) for keys in [KEYS, LATER, FORGED])

    def check(address):
        assert (status(address, old), issuer.fetches) == (200, 1)
        started = time.monotonic()
        # So the rotation falls into the pause between two fetches.
        assert status(address, forged) == 401
        issuer.body = key_set(KEYS, LATER)

        # The body is refused after the token is accepted, so no request waits for the database.
        with ThreadPoolExecutor(60) as pool:
            statuses = list(pool.map(lambda token: post(address, "/commands/OpenShow", "{}", token), [old, new, forged] * 20))
        assert statuses == [422, 422, 401] * 20, statuses
        assert issuer.fetches <= 2 + (time.monotonic() - started) / 5, issuer.fetches

    log_of(issuer.settings, [check])


def check_outage_and_withdrawal():
    issuer = Issuer()

    def check(address):
        for body in [None, "<html>", '{"keys": []}']:
            issuer.publish(body)
            assert [status(address, bearer(keys=keys)) for keys in [KEYS, LATER]] == [200, 503], body
            assert status(address, bearer(exp=1)) == 401
        issuer.publish(key_set(LATER))
        assert [status(address, bearer(keys=keys)) for keys in [KEYS, LATER]] == [401, 200]

    assert "the known keys stay in force" in log_of(issuer.settings | {"TOKEN_KEYS_REFRESH_MS": "100"}, [check])


def check_unsupported_algorithm():
    issuer = Issuer()

    def check(address):
        assert (status(address, bearer("PS256", {"PS256": KEYS["RS256"]})), issuer.fetches) == (401, 1)

    assert "its algorithm is not supported" in log_of(issuer.settings, [check])


def check_starts():
    issuer = Issuer()
    write_certificate(f"{FOLDER.name}/other.pem", FORGED["ES256"])
    for changes, words in [
        ({"SSL_CERT_FILE": f"{FOLDER.name}/other.pem"}, "certificate"),
        # The program takes this short form of the issuer's address for another host.
        ({"TOKEN_KEYS": f"http://127.1:{issuer.server_port}/keys"}, "use `https`"),
        ({"TOKEN_KEYS_REFRESH_MS": "0"}, "from 100"),
        ({"TOKEN_TENANT": "a", "TOKEN_TENANT_CLAIM": "tid"}, "either"),
    ]:
        assert_no_start(issuer.settings | changes, words)

    issuer.body = None
    assert_no_start(issuer.settings, "check that the issuer answers")
    assert run(issuer.settings, "help").returncode == 0


write_certificate(CERTIFICATE, KEYS["ES256"])
check_starts()
check_keycloak()
check_auth0()
check_entra()
check_cognito()
check_rotation_under_load()
check_outage_and_withdrawal()
check_unsupported_algorithm()
print("issuers: four shapes of tokens pass, and the keys follow a rotation")
