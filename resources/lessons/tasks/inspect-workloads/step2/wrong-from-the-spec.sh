printf 'ERROR row 1 is malformed\nERROR giving up\n' > /root/crash.log
