. /opt/orrery/lesson.sh
check 'An ephemeral container targets server' conforms pod/api \
  'must(any(.spec.ephemeralContainers[]?; .targetContainerName == "server"); "has no ephemeral container with that target")'
check "build.txt has the file's content" saying '/root/build.txt is missing, or has something else' \
  grep -q "$(echo api | md5sum | cut -c1-12)" /root/build.txt
