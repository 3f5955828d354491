ssh controlplane-2 poweroff || true # The connection ends with the node.
ssh controlplane-3 poweroff || true # The connection ends with the node.
