kubectl patch deployment cache -p 'spec: {strategy: {rollingUpdate: {maxUnavailable: 2}}}'
