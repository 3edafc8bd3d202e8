"""TLS under `rrs local`, which refuses spec.tls: a wrapper starts each data node with the TLS directives.

Clients, replication and links between shards use TLS. Only `rrs local` and this test's queries stay plaintext.
"""

import shlex
import subprocess
from pathlib import Path

from lib.paths import NODE, PROJECT
from lib.ports import HOST

STORE_PASSWORD = "changeit"


def run(directory: Path, program: str, arguments: str = "") -> str:
    command = [program, *arguments.split()]
    return subprocess.run(command, cwd=directory, check=True, capture_output=True, text=True, timeout=60).stdout.strip()


class LocalTls:
    def __init__(self, directory: Path) -> None:
        self.ca = directory / "ca.crt"
        self.node_program = directory / "rrs-node"
        # These make each language's default trust store accept the CA.
        self.variables = {
            "SSL_CERT_FILE": str(self.ca),
            "NODE_EXTRA_CA_CERTS": str(self.ca),
            "JDK_JAVA_OPTIONS": f'"-Djavax.net.ssl.trustStore={directory}/ca.p12"'
            f" -Djavax.net.ssl.trustStorePassword={STORE_PASSWORD}",
        }
        create_certificates(directory)
        command = [NODE, "--replicaset-tls", "preferred", "--tls-auth-clients", "no", "--tls-ca-cert-file", self.ca]
        command += ["--tls-cert-file", directory / "tls.crt", "--tls-key-file", directory / "tls.key"]
        self.node_program.write_text(f'#!/bin/sh\nexec {shlex.join(map(str, command))} "$@"\n')
        self.node_program.chmod(0o755)


def create_certificates(directory: Path) -> None:
    request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1"
    run(directory, "openssl", f"{request} -subj /CN=ca -keyout ca.key -out ca.crt -addext keyUsage=keyCertSign")
    run(
        directory,
        "openssl",
        f"{request} -subj /CN=node -keyout tls.key -out tls.crt -CA ca.crt -CAkey ca.key"
        f" -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:{HOST},DNS:localhost",
    )
    keytool = run(directory, str(PROJECT / "config/jdk25")) + "/bin/keytool"
    run(directory, keytool, f"-importcert -noprompt -file ca.crt -keystore ca.p12 -storepass {STORE_PASSWORD}")
