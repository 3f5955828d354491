kubectl exec api -c tools -- cat /proc/1/root/data/build > /root/build.txt || {
  # An ephemeral container that has ended never starts again, so add another.
  kubectl debug api --image=busybox -c tools2 --target=server -- sleep 3600
  sleep 10
  kubectl exec api -c tools2 -- cat /proc/1/root/data/build > /root/build.txt
}
