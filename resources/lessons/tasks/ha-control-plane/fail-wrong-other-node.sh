ssh controlplane-2 poweroff || true # The connection ends with the node.
