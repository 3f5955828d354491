./member.sh start controlplane-2
