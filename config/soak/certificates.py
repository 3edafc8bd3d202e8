"""The CA and the certificate of the primary set. The operator's own certificate would not be renewed for 60 days."""

import ssl
from pathlib import Path

from bench.memory_bench.deployment import output_of

NEW_KEY = ("openssl", "req", "-x509", "-days", "30", "-nodes", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256")


class Authority:
    def __init__(self, directory: Path) -> None:
        directory.mkdir(mode=0o700)
        self._directory = directory
        self._certificate, self._key = directory / "ca.crt", directory / "ca.key"
        usage = ("-addext", "keyUsage=critical,keyCertSign")
        output_of(*NEW_KEY, *usage, "-subj", "/CN=soak CA", "-keyout", self._key, "-out", self._certificate)

    def issue(self, host: str) -> dict[str, str]:
        """Returns the files of a TLS Secret."""
        certificate, key = self._directory / "tls.crt", self._directory / "tls.key"
        output_of(
            *NEW_KEY,
            *("-subj", "/CN=soak", "-CA", self._certificate, "-CAkey", self._key, "-keyout", key, "-out", certificate),
            *("-addext", f"subjectAltName=DNS:{host}", "-addext", "basicConstraints=critical,CA:FALSE"),
        )
        return {file.name: file.read_text() for file in (self._certificate, certificate, key)}

    def last_issued(self) -> bytes:
        return ssl.PEM_cert_to_DER_cert((self._directory / "tls.crt").read_text())
