# Licensed under the Apache License, Version 2.0. See LICENSE of Jangada.
"""An Ansible module that asks for each file and image as Kubespray and the container runtime would, without downloading it.

It returns "problems": for each download that is not available, by name, the cause and a detail. The causes are those in DownloadFindings.java.
"""

import json
import os
import re
import ssl
import tempfile
import threading
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from http.client import HTTPException
from typing import Any, Dict, List, Optional
from urllib.error import HTTPError
from urllib.parse import urlencode

from ansible.module_utils.basic import AnsibleModule  # type: ignore
from ansible.module_utils.urls import ConnectionError as AnsibleConnectionError  # type: ignore
from ansible.module_utils.urls import open_url

Fields = Dict[str, Any]
Problem = Optional[Fields]

TIMEOUT_SECONDS = 15
PARALLEL_REQUESTS = 8
MANIFEST_TYPES = (
    "application/vnd.oci.image.index.v1+json, application/vnd.oci.image.manifest.v1+json, "
    "application/vnd.docker.distribution.manifest.list.v2+json, application/vnd.docker.distribution.manifest.v2+json"
)
NETWORK_ERRORS = (OSError, HTTPException, AnsibleConnectionError, ValueError)

# open_url hands its TLS settings and credentials to urllib through one global opener, so parallel requests would get each other's.
THREAD = threading.local()
urllib.request.install_opener = lambda opener: setattr(THREAD, "opener", opener)
urllib.request.urlopen = lambda *arguments, **options: THREAD.opener.open(*arguments, **options)


def create_context(*arguments: Any, create: Any = ssl.create_default_context, **options: Any) -> Any:
    """Since 3.13, Python refuses certificates that do not follow RFC 5280 strictly. That holds for files, but a container runtime accepts them."""
    context = create(*arguments, **options)
    if THREAD.is_runtime:
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return context


ssl.create_default_context = create_context


class Probe:
    def __init__(self, module: Any, mirror_ca: str) -> None:
        self.module = module
        self.params = module.params
        self.mirror_ca = mirror_ca

    def problem(self, download: Fields) -> Problem:
        """Kubespray does not download what the host has already, so that is no problem."""
        if download["kind"] == "file":
            found = self.try_file(download)
            return None if found and self.has_file(download) else found
        found = self.try_image(download["location"])
        return None if found and self.has_image(download["location"]) else found

    def get(self, url: str, authorities: List[str], **options: Any) -> Any:
        """Opens a URL. If the host's trust store does not know the server, tries the given CA files."""
        try:
            return open_url(url, timeout=TIMEOUT_SECONDS, unredirected_headers=["Authorization"], **options)
        except NETWORK_ERRORS as error:
            if not authorities or not is_untrusted(error):
                raise
            return self.get(url, authorities[1:], **dict(options, ca_path=authorities[0]))

    def authorities(self, more: Any = ()) -> List[str]:
        files = [self.mirror_ca] + ([more] if isinstance(more, str) else list(more))
        return [file for file in files if os.path.isfile(file)]

    def try_file(self, download: Fields) -> Problem:
        THREAD.is_runtime = False
        try:
            # GET, because some servers refuse HEAD. The body is not read.
            self.get(
                download["location"],
                self.authorities(),
                validate_certs=self.params["validate_certs"],
                url_username=download["username"] or None,
                url_password=download["password"] or None,
            ).close()
            return None
        except NETWORK_ERRORS as error:
            return describe(error)

    def has_file(self, download: Fields) -> bool:
        algorithm, _, expected = download["checksum"].partition(":")
        paths = [download["dest"]]
        if self.params["cache"]:
            paths.append(os.path.join(self.params["cache"], os.path.basename(download["dest"])))
        return bool(expected) and any(os.path.isfile(path) and self.module.digest_from_file(path, algorithm) == expected for path in paths)

    def try_image(self, image: str) -> Problem:
        THREAD.is_runtime = True
        registry, _, rest = image.partition("/")
        if not rest or not re.search(r"[.:]|^localhost$", registry):
            registry, rest = "docker.io", image if rest else "library/" + image
        name, _, reference = rest.rpartition("@" if "@" in rest else ":")
        problems = []
        for endpoint in self.endpoints(registry):
            try:
                self.get_manifest(endpoint, name, reference)
                return None
            except NETWORK_ERRORS as error:
                problems.append(describe(error))
        # An endpoint that answered says more than one that did not.
        found = min(problems, key=lambda each: each["cause"] in ("unreachable", "untrusted"))
        return dict(found, cause="login") if found["cause"] == "denied" else found

    def endpoints(self, registry: str) -> List[Fields]:
        """Where the runtime looks for the images of a registry, in order. Source: containerd, docs/hosts.md."""
        if registry in self.params["insecure_registries"]:
            return [{"host": "https://" + registry, "skip_verify": True}, {"host": "http://" + registry}]
        own = "https://" + ("registry-1.docker.io" if registry == "docker.io" else registry)
        for prefix in (registry, "_default"):
            for entry in self.params["registries"]:
                if entry.get("prefix") == prefix:
                    mirrors = list(entry.get("mirrors", []))
                    server = entry.get("server", own)
                    return mirrors + ([] if any(mirror["host"] == server for mirror in mirrors) else [{"host": server}])
        return [{"host": own}]

    def get_manifest(self, endpoint: Fields, name: str, reference: str) -> None:
        base = endpoint["host"].rstrip("/")
        if "://" not in base:
            base = "https://" + base
        if not self.module.boolean(endpoint.get("override_path", False)) and not base.endswith("/v2"):
            base += "/v2"
        url = f"{base}/{name}/manifests/{reference}"
        authorities = self.authorities(endpoint.get("ca", ()))
        headers = {key: value if isinstance(value, str) else value[0] for key, value in endpoint.get("header", {}).items()}
        headers["Accept"] = MANIFEST_TYPES
        verify = not self.module.boolean(endpoint.get("skip_verify", False))
        try:
            # HEAD, because registries count GET as a pull.
            self.get(url, authorities, method="HEAD", headers=headers, validate_certs=verify).close()
        except HTTPError as error:
            # Most registries want a token even for anonymous pulls.
            challenge = dict(re.findall(r'(\w+)="([^"]*)"', error.headers.get("WWW-Authenticate", "")))
            if error.code != 401 or not challenge.get("realm", "").startswith(("https://", "http://")):
                raise
            query = urlencode({"service": challenge.get("service", ""), "scope": challenge.get("scope", f"repository:{name}:pull")})
            answer = json.load(self.get(challenge["realm"] + "?" + query, authorities, validate_certs=verify))
            headers["Authorization"] = "Bearer " + (answer.get("token") or answer.get("access_token") or "")
            self.get(url, authorities, method="HEAD", headers=headers, validate_certs=verify).close()

    def has_image(self, image: str) -> bool:
        crictl = self.params["crictl"]
        return os.path.isfile(crictl) and self.module.run_command([crictl, "inspecti", "--quiet", image])[0] == 0


def is_untrusted(error: BaseException) -> bool:
    return "CERTIFICATE_VERIFY_FAILED" in str(error)


def describe(error: BaseException) -> Fields:
    if isinstance(error, HTTPError):
        return {"cause": "denied" if error.code in (401, 403) else "missing", "detail": f"HTTP {error.code} {error.reason}".strip()}
    reason = getattr(error, "reason", None)
    reason = reason if isinstance(reason, BaseException) else error
    detail = getattr(reason, "verify_message", None) or getattr(reason, "strerror", None) or str(reason)
    return {"cause": "untrusted" if is_untrusted(error) else "unreachable", "detail": detail}


def main() -> None:
    types = {"downloads": "list", "ca": "str", "validate_certs": "bool", "registries": "list", "insecure_registries": "list", "cache": "str", "crictl": "str"}
    module = AnsibleModule(argument_spec={name: {"type": kind} for name, kind in types.items()}, supports_check_mode=True)
    downloads = module.params["downloads"]
    with tempfile.NamedTemporaryFile("w") as ca, ThreadPoolExecutor(PARALLEL_REQUESTS) as threads:
        ca.write(module.params["ca"])
        ca.flush()
        problems = list(threads.map(Probe(module, ca.name if module.params["ca"] else "").problem, downloads))
    module.exit_json(changed=False, problems={download["name"]: found for download, found in zip(downloads, problems) if found})


if __name__ == "__main__":
    main()
