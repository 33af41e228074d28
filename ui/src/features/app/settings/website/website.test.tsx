// Tests connecting storage.

import { fireEvent, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { NO_BUCKET, parseBucketAddress } from "../../../../shared/storage/bucketAddress";
import { READY_SESSION } from "../../../../test/mock-core";
import { renderApp, requestsOf } from "../../../../test/render";

const R2 = `https://${"0f".repeat(16)}.eu.r2.cloudflarestorage.com`;

it.each([
  ["lamps.oss-cn-hangzhou.aliyuncs.com", { provider: "oss", region: "cn-hangzhou" }],
  ["https://s3.oss-eu-central-1-internal.aliyuncs.com/lamps", { provider: "oss", region: "eu-central-1" }],
  [" https://lamps.s3.eu-central-1.amazonaws.com/a/b/ ", { provider: "aws", region: "eu-central-1", folder: "a/b" }],
  ["http://lamps.s3-website-us-east-1.amazonaws.com", { provider: "aws", region: "us-east-1" }],
  ["https://lamps-125.cos.ap-hongkong.myqcloud.com", { provider: "cos", region: "ap-hongkong", bucket: "lamps-125" }],
  ["s3://lamps/p/", { provider: "aws", folder: "p" }],
  [`${R2}/lamps`, { provider: "r2", endpoint: R2 }],
  ["http://127.0.0.1:8333/lamps/p", { endpoint: "http://127.0.0.1:8333", folder: "p" }],
  ["lamps", {}],
])("reads the bucket at %s", (address, expected) => {
  expect(parseBucketAddress(address)).toEqual({ ...NO_BUCKET, bucket: "lamps", ...expected });
});

it("names a wrong secret, keeps the other fields, and then shows the uploads", async () => {
  const website = { base_url: "https://lamps.example", is_uploader: true, online: 2, waiting: 57, recalls_waiting: 1 };
  const core = renderApp(READY_SESSION, "#/website", {
    "storage-connect": ({ secret }) => {
      if (secret !== "right") throw { code: "storage.secret", field: "secret", values: {}, retry: false };
      core.overrides["website-status"] = () => website;
      return { url: website.base_url, has_error_page: true };
    },
  });
  const fill = (name: string, value: string) =>
    fireEvent.change(screen.getByTestId(`storage-${name}`), { target: { value } });
  const connect = await screen.findByTestId("storage-connect");
  fill("address", `${R2}/lamps`);
  fill("access_key", "KEY");
  fill("secret", "wrong");
  fill("base_url", "lamps.example");
  fireEvent.click(connect);
  await screen.findByText(/secret/i, { selector: ".mantine-InputWrapper-error" });
  fill("secret", "right");
  fireEvent.click(connect);
  expect(await screen.findByTestId("website-uploads")).toHaveTextContent(/2 · Waiting: 57.*1 page .* recall/);
  expect(screen.getByTestId("status-website")).toHaveTextContent("57");
  expect(screen.queryByText("All sent")).toBeNull();
  const setting = { provider: "r2", endpoint: R2, bucket: "lamps", access_key: "KEY", base_url: "lamps.example" };
  expect(requestsOf(core, "storage-connect")[1]).toMatchObject({ setting });
});
