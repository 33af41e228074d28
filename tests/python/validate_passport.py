"""Judges UNTP passports with the dppvalidator package, offline.

Reads a JSON array of them from standard input, and prints for each the list of its errors. The signature of a JOSE
envelope is checked with the key that its header names, in the DID document given as the argument or in a did:key.
"""

import json
import sys
from typing import Any

import jwt
from dppvalidator.validators import ValidationEngine
from dppvalidator.verifier.did import DIDResolver


def public_jwk(key_id: str) -> dict[str, Any]:
    did = key_id.split("#")[0]
    if did.startswith("did:key:"):
        document = DIDResolver().resolve(did)
        method = document and document.get_verification_method(key_id)
        return (method and method.public_key_jwk) or {}
    methods = json.loads(sys.argv[1])["verificationMethod"]
    return dict(next(method["publicKeyJwk"] for method in methods if method["id"] == key_id))


def errors(passport: dict[str, Any]) -> list[str]:
    if passport["type"] == "EnvelopedVerifiableCredential":
        token = passport["id"].removeprefix("data:application/vc+jwt,")
        key_id = jwt.get_unverified_header(token)["kid"]
        try:
            passport = jwt.decode(token, jwt.PyJWK(public_jwk(key_id)).key, algorithms=["EdDSA"])
        except jwt.InvalidSignatureError:
            return ["signature"]
        if not key_id.startswith(passport["issuer"]["id"] + "#"):
            return ["issuer"]
    result = ValidationEngine(schema_version="0.7.0", layers=["schema", "model", "semantic"]).validate(passport)
    return [f"{error.path}: {error.message}" for error in result.errors]


if __name__ == "__main__":
    print(json.dumps([errors(passport) for passport in json.load(sys.stdin.buffer)]))
