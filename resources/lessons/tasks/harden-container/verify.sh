. /opt/orrery/lesson.sh
inside=$(kubectl exec deployment/status -- sh -c 'cat /proc/self/status /proc/mounts; ps' 2>/dev/null)
running() { [ -n "$inside" ] || found 'status has no running container'; }
shows() { running && { grep -Eq "$1" <<< "$inside" || found "$2"; }; }
alone() { running && { ! grep -q 'bin/kubelet\| kubelet' <<< "$inside" || found 'ps in the container lists the kubelet'; }; }
no_host_files() {
  [ -z "$(field deployment/status '.spec.template.spec.volumes[*].hostPath')" ] || found 'It has a hostPath volume'
}
check "It sees none of the node's processes" alone
check 'It does not run as root' shows '^Uid:\s+[1-9]' 'Its processes have UID 0'
check 'It has no capabilities' shows '^CapBnd:\s+0+$' 'CapBnd in /proc/self/status is not zero'
check 'It cannot gain privileges' shows '^NoNewPrivs:\s+1' 'NoNewPrivs in /proc/self/status is 0'
check 'Its root file system is read-only' shows '^\S+ / \S+ ro' '/proc/mounts shows / as rw'
check 'The Deployment is rolled out' rolled_out deployment/status 1
check 'The page is up' prints 'all systems go' responds status 8080
guard "It mounts none of the node's files" no_host_files
guard 'The image and command are unchanged' \
  unchanged deployment/status '.spec.template.spec.containers[*].image} {.spec.template.spec.containers[*].command'
