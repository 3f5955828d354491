ssh node01 ': > /var/tmp/core.dump'
