kubectl patch job trial -p 'spec: {ttlSecondsAfterFinished: 3600}'
