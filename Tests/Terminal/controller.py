"""Keeps a ConfigMap for each Website. This is the controller of lab 37, with its three repairs."""

# mypy: disable-error-code="import-not-found, import-untyped"
import time

from kubernetes import client, config, watch
from kubernetes.client.rest import ApiException

NAMESPACE = "default"
WEBSITES = ("example.com", "v1", NAMESPACE, "websites")

config.load_kube_config()  # It reads the file that $KUBECONFIG names.
core, custom = client.CoreV1Api(), client.CustomObjectsApi()


def reconcile(name: str) -> None:
    """Reads one Website and its ConfigMap, and writes what differs."""
    sites = custom.list_namespaced_custom_object(*WEBSITES, field_selector=f"metadata.name={name}")["items"]
    if not sites:
        return
    site = sites[0]
    found = core.list_namespaced_config_map(NAMESPACE, field_selector=f"metadata.name={name}").items
    data = {"text": site["spec"]["text"]}
    owner = client.V1OwnerReference(
        api_version="example.com/v1", kind="Website", name=name, uid=site["metadata"]["uid"], controller=True
    )

    if not found:
        metadata = client.V1ObjectMeta(name=name, owner_references=[owner])
        core.create_namespaced_config_map(NAMESPACE, client.V1ConfigMap(metadata=metadata, data=data))
        print("created", name)
    elif (found[0].data, found[0].metadata.owner_references) != (data, [owner]):
        # What was read has a resourceVersion, and the update sends it back.
        found[0].data, found[0].metadata.owner_references = data, [owner]
        core.replace_namespaced_config_map(name, NAMESPACE, found[0])
        print("replaced", name)

    status = {"observedGeneration": site["metadata"]["generation"]}
    if site.get("status") != status:
        custom.patch_namespaced_custom_object_status(*WEBSITES, name, {"status": status})


def handle(name: str) -> None:
    """Reconciles until that succeeds. Each try reads again, so it keeps what another writer has changed."""
    while True:
        try:
            reconcile(name)
            return
        except ApiException as error:
            print("will try again:", name, error.status, error.reason)
            time.sleep(1)


def follow() -> None:
    """Lists all Websites, and then watches for five seconds. The next list finds a deleted ConfigMap."""
    sites = custom.list_namespaced_custom_object(*WEBSITES)
    for site in sites["items"]:
        handle(site["metadata"]["name"])
    version = sites["metadata"]["resourceVersion"]
    for event in watch.Watch().stream(
        custom.list_namespaced_custom_object, *WEBSITES, resource_version=version, timeout_seconds=5
    ):
        handle(event["object"]["metadata"]["name"])


while True:
    try:
        follow()
    except ApiException as error:
        print("will list again:", error.status, error.reason)
        time.sleep(1)
