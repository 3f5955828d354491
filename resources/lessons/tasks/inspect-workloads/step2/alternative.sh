cut -d' ' -f4- /var/log/pods/default_importer_*/importer/0.log | sed -n '/^ERROR/p' > /root/crash.log
