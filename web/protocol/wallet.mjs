export { readFile, receiptFile, votingFile, WalletError } from "../schemes/blind/wallet.mjs";
