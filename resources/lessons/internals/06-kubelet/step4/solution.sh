ssh node01 'crictl stopp $(crictl pods -q --name web --state ready)'
