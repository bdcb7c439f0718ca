// Prints a ticket with the maker's own SDK: node yilianyun-sdk.cjs SDK_FOLDER URL CLIENT_ID SECRET MACHINE_CODE KEY
const [sdk, url, cid, secret, machineCode, key] = process.argv.slice(2);
const yly = require(sdk);

/** @param {{error: number, error_description: string, body: any}} response */
function bodyOf({ error, error_description: description, body }) {
  if (Number(error) !== 0) throw new Error(description);
  return body;
}

async function main() {
  const config = new yly.Config({ cid, secret });
  config.setUrl(url);
  const client = new yly.RpcClient(bodyOf(await new yly.OauthClinet(config).getToken()).access_token, config);
  const printer = new yly.Printer(client);
  bodyOf(await printer.addPrinter(machineCode, key));
  bodyOf(await new yly.Print(client).index(machineCode, 'sdk1', '<FS2>来自 SDK</FS2>'));
  bodyOf(await printer.getOrderPagingList(machineCode));
  bodyOf(await printer.getPrintStatus(machineCode));
}

main();
