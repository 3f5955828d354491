kubectl delete rolebinding wallboard || true
