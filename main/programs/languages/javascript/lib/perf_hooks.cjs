const { facts } = require('./internal/host.cjs')
const { uptimeMs } = require('./internal/loop.cjs')
const { refusing } = require('./internal/unsimulated.cjs')

module.exports = {
  performance: {
    now: uptimeMs,
    timeOrigin: facts.startedAt,
    ...refusing('performance', 'mark measure getEntries getEntriesByName timerify eventLoopUtilization'),
  },
  constants: {},
  ...refusing('perf_hooks', 'PerformanceObserver createHistogram monitorEventLoopDelay'),
}
