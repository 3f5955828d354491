kubectl patch job stuck -p 'spec: {activeDeadlineSeconds: 20, backoffLimit: 1}'
