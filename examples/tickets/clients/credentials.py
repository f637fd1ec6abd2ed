"""Starts the program with keys, and sends it tokens of PyJWT and signed webhooks. The argument is the program."""

import base64
import hmac
import http.client
import json
import os
import socket
import sqlite3
import subprocess
import sys
import tempfile
import time

import jwt
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, rsa


def new_keys():
    return {
        "RS256": rsa.generate_private_key(65537, 2048),
        "ES256": ec.generate_private_key(ec.SECP256R1()),
        "EdDSA": ed25519.Ed25519PrivateKey.generate(),
    }


def key_set(*sets):
    public = [jwt.get_algorithm_by_name(name).to_jwk(key.public_key(), as_dict=True) for keys in sets for name, key in keys.items()]
    return json.dumps({"keys": public})


KEYS = new_keys()
SECRET = os.urandom(32)
ENCODED_SECRET = base64.b64encode(SECRET).decode()
FOLDER = tempfile.TemporaryDirectory()
DATABASE = f"{FOLDER.name}/tickets.db"
# Nobody accepts the connections of this socket, so the events stay in the outbox.
RECEIVER = socket.create_server(("127.0.0.1", 0))
RECEIVER_URL = f"http://127.0.0.1:{RECEIVER.getsockname()[1]}"
WITHOUT_KEYS = {"ADDRESS": "127.0.0.1:0", "DATABASE_URL": f"sqlite:{DATABASE}"}
WITH_KEYS = WITHOUT_KEYS | {
    "TOKEN_KEYS": key_set(KEYS),
    "TOKEN_ISSUER": "issuer",
    "TOKEN_AUDIENCE": "tickets",
    "WEBHOOK_SECRET": f"whsec_{ENCODED_SECRET}",
    "PROVIDER_URL": RECEIVER_URL,
    "MAIL_URL": RECEIVER_URL,
}


def bearer(algorithm="RS256", keys=KEYS, **changes):
    claims = {"iss": "issuer", "aud": "tickets", "sub": "ann", "tenant": "a", "roles": ["staff"], "exp": time.time() + 600}
    claims = {name: value for name, value in (claims | changes).items() if value is not None}
    return {"authorization": "Bearer " + jwt.encode(claims, keys[algorithm], algorithm)}


def signed(body, age=0, secret=SECRET):
    timestamp = str(int(time.time()) - age)
    tag = base64.b64encode(hmac.digest(secret, f"m1.{timestamp}.{body}".encode(), "sha256")).decode()
    return {"webhook-id": "m1", "webhook-timestamp": timestamp, "webhook-signature": f"v1,AAAA v1,{tag}"}


def post(address, path, body, headers):
    connection = http.client.HTTPConnection(address)
    connection.request("POST", path, body.encode(), headers | {"content-type": "application/json"})
    return connection.getresponse().status


def count(table):
    return sqlite3.connect(DATABASE).execute(f"SELECT count(*) FROM {table}").fetchone()[0]


def check_tokens(address):
    def open_show(name, headers):
        return post(address, "/commands/OpenShow", json.dumps({"id": {"name": name}, "capacity": 1, "price": 1}), headers)

    foreign = new_keys() | {"none": None, "HS256": KEYS["EdDSA"].public_key().public_bytes_raw()}
    refused = [bearer(algorithm, foreign) for algorithm in foreign]
    refused += [bearer(**{claim: None}) for claim in ["iss", "aud", "exp", "sub", "tenant"]]
    refused += [bearer(iss="other"), bearer(aud="other"), bearer(exp=time.time() - 10), bearer(nbf=time.time() + 600)]
    refused += [{}, {"authorization": "Bearer .."}, {"x-tenant": "a", "x-user": "ann", "x-role": "staff"}]
    for headers in refused:
        assert open_show("refused", headers) == 401, headers
    assert open_show("refused", bearer(roles=["customer"]) | {"x-role": "staff"}) == 403
    assert open_show("refused", bearer(roles=None)) == 403
    assert count("show") == 0

    assert [open_show(algorithm, bearer(algorithm)) for algorithm in KEYS] == [200] * 3
    assert count("show") == 3


def check_webhooks(address):
    key = {"tenant": "a", "name": "one"}
    body = json.dumps({"type": "charge.succeeded", "timestamp": "2026-01-01T00:00:00Z", "data": {"charge": key, "booking": key}})
    refused = [signed(body.replace("one", "two")), signed(body, 900), signed(body, -900), signed(body, secret=b"other")]
    for headers in refused + [signed(body) | {"webhook-id": "m2"}, {"x-role": "provider"}, bearer(roles=["provider"])]:
        assert post(address, "/provider", body, headers) == 401, headers
    assert count("charge") == 0

    assert post(address, "/provider", body, signed(body)) == 200
    assert count("charge") == 1


def run(environment, *arguments):
    return subprocess.run([sys.argv[1], *arguments], env=environment, capture_output=True, text=True)


def assert_no_start(environment, words):
    # Without a database, the program would not listen even if it accepted the setting.
    ran = run(environment | {"DATABASE_URL": "none:"})
    assert ran.returncode == 1 and words in ran.stderr and ENCODED_SECRET[:16] not in ran.stderr, ran.stderr


def check_starts():
    for environment, words in [
        (WITHOUT_KEYS | {"ADDRESS": "0.0.0.0:0"}, "use a loopback address"),
        (WITHOUT_KEYS | {"ADDRESS": "[::]:0"}, "use a loopback address"),
        (WITHOUT_KEYS | {"TOKEN_KEYS": ""}, "set all of"),
        (WITH_KEYS | {"TOKEN_KEYS": json.dumps(ENCODED_SECRET)}, "jwks_uri"),
        (WITH_KEYS | {"TOKEN_KEYS": key_set({"RS256": rsa.generate_private_key(65537, 1024)})}, "2048 bits"),
        (WITH_KEYS | {"MAIL_URL": ""}, "`MAIL_URL`: production needs it"),
        (WITH_KEYS | {"WEBHOOK_SECRET": ENCODED_SECRET[:16]}, "24 bytes"),
    ]:
        assert_no_start(environment, words)


def log_of(environment, checks):
    run(environment, "create-database").check_returncode()
    program = subprocess.Popen(sys.argv[1], env=environment, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
    try:
        address = program.stdout.readline().strip().removeprefix("listening on http://")
        for check in checks:
            check(address)
    finally:
        program.kill()
    return "".join(program.communicate())


if __name__ == "__main__":
    check_starts()
    assert "are trusted" in log_of(WITHOUT_KEYS, [])
    log = log_of(WITH_KEYS, [check_tokens, check_webhooks])
    for reason in ["no bearer", "no key of", "expired", "not valid yet", "TOKEN_ISSUER", "TOKEN_AUDIENCE", "`exp`", "ROLES", "malformed"]:
        assert reason in log, (reason, log)
    assert log.count("refused a webhook") == 7 and "v1," not in log, log
    # Each token begins with the second of these.
    assert not any(text in log for text in [ENCODED_SECRET, "eyJ", "are trusted"]), log
    print("credentials: only valid tokens and webhooks are accepted")
