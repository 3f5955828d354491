kubectl logs importer --previous > /root/crash.log
