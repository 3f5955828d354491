// Gives the backend a server's parameters. PostgreSQL itself validates them, and reports them in SHOW and pg_settings.
// Plain JavaScript, because it is prepended to engine.cjs and evaluated in the database's thread.

/** PostgreSQL 18's `config_generic` and `config_int` in 32-bit WebAssembly, from utils/guc_tables.h: their fields' offsets. */
const fields = { context: 4, type: 24, source: 32, resetSource: 36, extra: 60, variable: 92, intMax: 104 }
/** For the types bool, int, real, string and enum: where the three hooks start, and where the structure ends. */
const hooksByType = [
  [100, 120],
  [108, 128],
  [120, 152],
  [100, 120],
  [104, 124],
]
const intType = 1
const contexts = { postmaster: 1, superuser: 5 }
/** The largest size in kilobytes, in this build and in a 64-bit one. */
const kilobytesMax = { here: 2_097_151, real: 2_147_483_647 }
const commandLineSource = 4
const logLevel = 15

/** The parameters that a session may set, but that would cost this backend its commits, its memory or its logins. */
const unsafe =
  /^(?:synchronous_commit|commit_delay|exit_on_error|password_encryption|client_encoding|default_toast_compression|default_tablespace|file_copy_method|max_stack_depth|zero_damaged_pages|client_connection_check_interval|(?:max_parallel|debug|lc|log|wal|temp|tcp|io|jit|vacuum_cost)_\w+|\w+_(?:mem|libraries|timeout|concurrency|flush_after)|jit|dynamic_library_path|extension_control_path)$/
/** Values that only the image's build or version of PostgreSQL has, and file modes, which it shows in octal. */
const shownAsWritten =
  /^(?:\w+_compression=(?:lz4|zstd)|password_encryption=on|\w+_method=(?:io_uring|clone|syncfs)|\w+_(?:permissions|file_mode)=0[0-7]{3})$/

/** Points a parameter at a variable of its own and drops its hooks, so that its value no longer affects the backend. */
function detachParameter(module, address) {
  const cell = module._malloc(8)
  const type = module.getValue(address + fields.type, 'i32')
  const [hooks, end] = hooksByType[type]
  module.HEAPU8.fill(0, cell, cell + 8)
  // This also forgets the reset value and the hooks' data, which PostgreSQL would free while the backend uses them.
  module.HEAPU8.fill(0, address + hooks, address + end)
  module.setValue(address + fields.extra, 0, 'i32')
  module.setValue(address + fields.variable, cell, 'i32')
  if (type === intType && module.getValue(address + fields.intMax, 'i32') === kilobytesMax.here)
    module.setValue(address + fields.intMax, kilobytesMax.real, 'i32')
  return { showHook: address + hooks + 8 }
}

/**
 * Sets parameters as the command line does. Those of the server as a whole are only reported, because the backend is
 * a single process in limited memory. Returns the first one whose value is invalid.
 */
// eslint-disable-next-line @typescript-eslint/no-unused-vars -- called by engine.cjs
function setParameters(module, parameters) {
  return parameters.find(([name, value]) => {
    const [nameText, valueText] = [name, value].map((text) => module.stringToNewUTF8(text))
    const address = module._find_option(nameText, name.includes('.'), true, logLevel)
    // SHOW fails for a parameter that only earlier versions have.
    if (!address) return name.includes('.')
    if (module.getValue(address + fields.context, 'i32') < contexts.superuser || unsafe.test(name)) {
      const { showHook } = detachParameter(module, address)
      if (shownAsWritten.test(`${name}=${value}`)) {
        module.setValue(
          showHook,
          module.addFunction(() => valueText, 'i'),
          'i32',
        )
        return false
      }
    }
    // PostgreSQL keeps a value that it has computed itself, such as data_directory.
    for (const source of [address + fields.source, address + fields.resetSource])
      module.setValue(source, Math.min(module.getValue(source, 'i32'), commandLineSource), 'i32')
    return !module._set_config_option(nameText, valueText, contexts.postmaster, commandLineSource, 0, 1, logLevel, 0)
  })
}

/** The parameters that a client is told at login, and that a server's own can change. */
// eslint-disable-next-line @typescript-eslint/no-unused-vars -- called by engine.cjs
function reportedParameters(module) {
  const names = 'TimeZone DateStyle IntervalStyle search_path scram_iterations standard_conforming_strings'.split(' ')
  const valueOf = (name) => module.UTF8ToString(module._GetConfigOption(module.stringToNewUTF8(name), 0, 0))
  return Object.fromEntries(names.map((name) => [name, valueOf(name)]))
}
