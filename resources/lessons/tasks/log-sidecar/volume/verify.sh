. /opt/orrery/lesson.sh
check 'The application writes its log to an emptyDir' from_file legacy.yaml conforms deployment/legacy 'pod | .volumes as $volumes
  | (.containers | named("busybox").volumeMounts) as $mounts | one($mounts[] | select(.mountPath | test("^/var/log(/app)?/?$")).name) as $name
  | must($mounts; "mounts no volume in container `busybox` yet. Save the file, and run `kubectl apply -f legacy.yaml`"),
    must($name; "mounts a volume at \($mounts[0].mountPath), and not at the directory /var/log/app"),
    must($volumes | named($name) | .emptyDir or .ephemeral; "has the volume `\($name)` of the type \($volumes | named($name) | keys - ["name"] | first), and not emptyDir")'
check 'legacy is updated and ready' rolled_out deployment/legacy 1
guard "The application's command is unchanged" \
  unchanged deployment/legacy '.spec.template.spec.containers[?(@.name=="busybox")].command'
