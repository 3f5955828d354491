./member.sh start controlplane-2
sleep 10
./member.sh stop controlplane
sleep 10
./member.sh start controlplane
