ssh node01 'crictl rmp -f $(crictl pods -q --name web)'
