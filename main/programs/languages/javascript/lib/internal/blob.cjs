// Packages test values against these classes, but few servers make one.
const { refused } = require('./unsimulated.cjs')

module.exports = { Blob: refused('Blob'), File: refused('File'), FormData: refused('FormData') }
