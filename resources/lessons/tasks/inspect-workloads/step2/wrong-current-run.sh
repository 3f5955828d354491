kubectl logs importer > /root/crash.log
