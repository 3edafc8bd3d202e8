"""A real API server and its etcd, with no kubelet and no controllers, for a program that has a network of its own."""
import http.client
import json
import os
import pathlib
import secrets
import shutil
import ssl
import subprocess
import sys
import threading
import time

PORT = 6443
START_SECONDS = 90
PROGRAM = pathlib.Path(os.environ.get("RRS_CLUSTER_HOME", pathlib.Path.home() / ".cache/rrs-cluster"), "bin/kube-apiserver")


def require():
    if not (shutil.which("etcd") and shutil.which("openssl") and PROGRAM.exists()):
        sys.exit(f"wanted etcd, openssl (Debian: etcd-server, openssl) and {PROGRAM}, which config/cluster/build builds")


class ApiServer:
    """Any thread may ask it."""

    def __init__(self, folder, start):
        """`start(name, *command)` starts a program, and sees to its end."""
        self.token = secrets.token_hex(16)
        self.own = threading.local()
        tokens, key = folder / "tokens.csv", folder / "accounts.key"
        tokens.write_text(f"{self.token},admin,admin,system:masters\n")
        subprocess.run(["openssl", "genrsa", "-out", key, "2048"], check=True, capture_output=True)
        start("etcd", "etcd", f"--data-dir={folder}/etcd", "--unsafe-no-fsync")
        start("kube-apiserver", PROGRAM, "--etcd-servers=http://127.0.0.1:2379", f"--cert-dir={folder}/certificates",
              "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", f"--secure-port={PORT}",
              f"--token-auth-file={tokens}", "--authorization-mode=RBAC", "--service-cluster-ip-range=10.96.0.0/16",
              "--service-account-issuer=https://kubernetes.default.svc", f"--service-account-key-file={key}",
              f"--service-account-signing-key-file={key}", "--disable-admission-plugins=ServiceAccount")
        self.await_path("/api/v1/namespaces/default")

    def environment(self):
        """What leads the operator's client here."""
        return {"KUBERNETES_MASTER": f"https://127.0.0.1:{PORT}", "KUBERNETES_TRUST_CERTIFICATES": "true",
                "KUBERNETES_AUTH_TOKEN": self.token, "KUBERNETES_AUTH_TRYKUBECONFIG": "false",
                "KUBERNETES_AUTH_TRYSERVICEACCOUNT": "false", "KUBERNETES_NAMESPACE": "default"}

    def await_path(self, path):
        end = time.monotonic() + START_SECONDS
        while True:
            try:
                return self.ask("GET", path)
            except (OSError, http.client.HTTPException):
                if time.monotonic() > end:
                    raise
                time.sleep(0.2)

    def ask(self, method, path, body=None, kind="application/json"):
        connection = vars(self.own).pop("connection", None) or connect(timeout=60)
        text = body if body is None or isinstance(body, bytes) else json.dumps(body)
        connection.request(method, path, text, {"Authorization": f"Bearer {self.token}", "Content-Type": kind})
        reply = connection.getresponse()
        content = reply.read()
        self.own.connection = connection
        if reply.status >= 300:
            raise OSError(f"{method} {path}: {reply.status} {content.decode()}")
        return json.loads(content)

    def watch(self, path):
        """Yields (what happened, the object) until the server ends."""
        connection = connect(timeout=None)
        connection.request("GET", f"{path}?watch=true&resourceVersion=0", headers={"Authorization": f"Bearer {self.token}"})
        for line in connection.getresponse():
            event = json.loads(line)
            if event["type"] == "ERROR":
                raise OSError(f"the watch of {path}: {event['object']['message']}")
            yield event["type"], event["object"]


def connect(timeout):
    trusting = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    trusting.check_hostname, trusting.verify_mode = False, ssl.CERT_NONE
    return http.client.HTTPSConnection("127.0.0.1", PORT, timeout=timeout, context=trusting)
