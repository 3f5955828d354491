/**
 * Streams that can send even in an idle lab. Each event is their full state, which they also send on subscription, so
 * any but the newest can be dropped.
 */
export const periodicStreams = [
  'time.timeline',
  'observe.topic',
  'observe.summary',
  'observe.components',
  'observe.evidence',
  'observe.calls',
  'observe.writes',
  'observe.instance',
  'observe.instanceSetup',
  'observe.metrics',
  'observe.tally',
  'observe.nodeRules',
  'observe.use',
  'observe.pod',
  'observe.files',
  'observe.path',
  'observe.service',
  'observe.dns',
  'observe.traces',
  'observe.records',
  'observe.work',
  'observe.keys',
  'observe.story',
] as const
