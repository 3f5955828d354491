kubectl -n sandbox create quota budget --hard=requests.memory=512M
