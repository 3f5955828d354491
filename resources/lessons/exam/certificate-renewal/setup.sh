set -e
. /opt/orrery/lesson.sh
cd /etc/kubernetes/pki
name={{param.cert.name}}
subject=$(openssl x509 -in $name.crt -noout -subject | sed 's|^subject=|/|; s|, |/|g; s| ||g')
echo extendedKeyUsage=clientAuth > /tmp/extensions
openssl req -new -key $name.key -subj "$subject" |
  openssl x509 -req -CA {{param.cert.ca}}.crt -CAkey {{param.cert.ca}}.key -days 12 -extfile /tmp/extensions -out $name.crt
rm /tmp/extensions
sha256sum $PWD/*.crt $PWD/etcd/*.crt /etc/kubernetes/{admin,super-admin,scheduler,controller-manager}.conf | grep -v $name \
  > /opt/orrery/others.sha256
{{#hard}}
kubeadm token create aaaaaa.0000000000000000 --print-join-command | grep -o 'sha256:[0-9a-f]*' > /opt/orrery/ca-hash
kubeadm token delete aaaaaa
{{/hard}}
sleep 2
