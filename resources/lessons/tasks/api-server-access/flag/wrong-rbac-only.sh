# The binding and the token are gone, but no flag names the file.
crictl stop $(crictl ps -q --name kube-apiserver)
