kubectl delete pods -l job-name=crawl
