. /opt/orrery/packages.sh
check "The kubelet $version started on the drained node" restarted controlplane
check "kubectl is $version" installed controlplane kubectl "$version"
check 'controlplane is Ready, and takes pods' in_service controlplane
