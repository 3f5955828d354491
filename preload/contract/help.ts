export interface HelpCalls {
  /** Text for a bug report: versions, platform and the recent log, with credentials hidden. */
  'help.diagnostics': { readonly argument: { readonly userAgent: string }; readonly result: string }
}
