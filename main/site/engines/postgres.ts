/** Prepares a worker for `programs/databases/postgres/engine.cjs`. */
import { PGlite, type PGliteOptions } from '@electric-sql/pglite'
// The packages do not export these files.
import installation from '../../../node_modules/@electric-sql/pglite-prepopulatedfs/dist/prepopulatedfs.tgz?url'
import data from '../../../node_modules/@electric-sql/pglite/dist/pglite.data?url'
import wasm from '../../../node_modules/@electric-sql/pglite/dist/pglite.wasm?url'
import { isGzip } from '../../programs/coreutils/archives/gzip.ts'
import { gunzipSync } from '../node/zlib.ts'
import { scope } from '../scope.ts'
import { compile, download, provideNode } from './environment.ts'

// Downloaded here, so that a slow connection does not count towards a statement's time limit.
const [pgliteWasmModule, fsBundle, archive] = await Promise.all([compile(wasm), download(data), download(installation)])

const parentPort = {
  on(_event: 'message', listener: (message: unknown) => void): void {
    scope.onmessage = ({ data }) => listener(data)
  },
  postMessage: (message: unknown): void => scope.postMessage(message),
}

provideNode(
  {
    worker_threads: { parentPort, workerData: {} },
    // Some hosts mark a `.tgz` file as encoded, and the browser unpacks it.
    zlib: { gunzipSync: (bytes: Buffer) => (isGzip(bytes) ? gunzipSync(bytes) : bytes) },
  },
  {
    '@electric-sql/pglite-prepopulatedfs': { dataDir: () => archive },
    '@electric-sql/pglite': {
      PGlite: {
        defaultStartParams: PGlite.defaultStartParams,
        create: (options: PGliteOptions) => PGlite.create({ ...options, pgliteWasmModule, fsBundle }),
      },
    },
  },
)
