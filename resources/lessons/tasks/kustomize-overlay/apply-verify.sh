. /opt/orrery/overlay.sh
applied() {
  saying 'Deployment web in staging was not made with kubectl apply. Apply the overlay to take it over' \
    satisfies deployment/web '.metadata | .annotations["kubectl.kubernetes.io/last-applied-configuration"]
    or any(.managedFields[]; .operation == "Apply")' -n staging --show-managed-fields &&
    saying 'Deployment web in staging differs from what the overlay builds. Apply the overlay again' is_applied -k shop/staging
}
is_complete() { includes_base && in_staging && has_replicas && has_image; }
check 'The overlay is applied' applied
check 'web has 2 ready replicas in staging' rolled_out deployment/web 2 -n staging
guard 'The overlay still has your changes' is_complete
guard 'The base is unchanged' base_is_intact
