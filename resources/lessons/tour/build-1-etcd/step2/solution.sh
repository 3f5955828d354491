cat > /etc/systemd/system/etcd.service <<EOF
[Service]
ExecStart=/usr/local/bin/etcd --data-dir=/var/lib/etcd
Restart=always

[Install]
WantedBy=multi-user.target
EOF
systemctl daemon-reload
systemctl enable --now etcd
