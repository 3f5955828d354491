/** The files of `readable-stream`, which is Node's own `stream`. */
import stream from '../../../../node_modules/readable-stream/lib/stream.js?raw'
import streamPromises from '../../../../node_modules/readable-stream/lib/stream/promises.js?raw'
import oursUtil from '../../../../node_modules/readable-stream/lib/ours/util.js?raw'
import oursUtilInspect from '../../../../node_modules/readable-stream/lib/ours/util/inspect.js?raw'
import oursPrimordials from '../../../../node_modules/readable-stream/lib/ours/primordials.js?raw'
import oursErrors from '../../../../node_modules/readable-stream/lib/ours/errors.js?raw'
import validators from '../../../../node_modules/readable-stream/lib/internal/validators.js?raw'
import shimsProcess from '../../../../node_modules/readable-stream/lib/internal/shims/process.js?raw'
import addAbortSignal from '../../../../node_modules/readable-stream/lib/internal/streams/add-abort-signal.js?raw'
import bufferList from '../../../../node_modules/readable-stream/lib/internal/streams/buffer_list.js?raw'
import compose from '../../../../node_modules/readable-stream/lib/internal/streams/compose.js?raw'
import destroy from '../../../../node_modules/readable-stream/lib/internal/streams/destroy.js?raw'
import duplex from '../../../../node_modules/readable-stream/lib/internal/streams/duplex.js?raw'
import duplexify from '../../../../node_modules/readable-stream/lib/internal/streams/duplexify.js?raw'
import endOfStream from '../../../../node_modules/readable-stream/lib/internal/streams/end-of-stream.js?raw'
import from from '../../../../node_modules/readable-stream/lib/internal/streams/from.js?raw'
import legacy from '../../../../node_modules/readable-stream/lib/internal/streams/legacy.js?raw'
import operators from '../../../../node_modules/readable-stream/lib/internal/streams/operators.js?raw'
import passthrough from '../../../../node_modules/readable-stream/lib/internal/streams/passthrough.js?raw'
import pipeline from '../../../../node_modules/readable-stream/lib/internal/streams/pipeline.js?raw'
import readable from '../../../../node_modules/readable-stream/lib/internal/streams/readable.js?raw'
import state from '../../../../node_modules/readable-stream/lib/internal/streams/state.js?raw'
import transform from '../../../../node_modules/readable-stream/lib/internal/streams/transform.js?raw'
import utils from '../../../../node_modules/readable-stream/lib/internal/streams/utils.js?raw'
import writable from '../../../../node_modules/readable-stream/lib/internal/streams/writable.js?raw'

export const streamModules = {
  'internal/stream/stream': stream,
  'internal/stream/stream/promises': streamPromises,
  'internal/stream/ours/util': oursUtil,
  'internal/stream/ours/util/inspect': oursUtilInspect,
  'internal/stream/ours/primordials': oursPrimordials,
  'internal/stream/ours/errors': oursErrors,
  'internal/stream/internal/validators': validators,
  'internal/stream/internal/shims/process': shimsProcess,
  'internal/stream/internal/streams/add-abort-signal': addAbortSignal,
  'internal/stream/internal/streams/buffer_list': bufferList,
  'internal/stream/internal/streams/compose': compose,
  'internal/stream/internal/streams/destroy': destroy,
  'internal/stream/internal/streams/duplex': duplex,
  'internal/stream/internal/streams/duplexify': duplexify,
  'internal/stream/internal/streams/end-of-stream': endOfStream,
  'internal/stream/internal/streams/from': from,
  'internal/stream/internal/streams/legacy': legacy,
  'internal/stream/internal/streams/operators': operators,
  'internal/stream/internal/streams/passthrough': passthrough,
  'internal/stream/internal/streams/pipeline': pipeline,
  'internal/stream/internal/streams/readable': readable,
  'internal/stream/internal/streams/state': state,
  'internal/stream/internal/streams/transform': transform,
  'internal/stream/internal/streams/utils': utils,
  'internal/stream/internal/streams/writable': writable,
}
