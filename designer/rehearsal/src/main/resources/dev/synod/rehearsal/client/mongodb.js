// What MongodbClient asks of MongoDB's shell: an answer to each statement, in a line.
function answer(words) {
  print("@@" + words.join(" "));
}

function encoded(document) {
  return Object.entries(document)
    .map(([name, value]) => encodeURIComponent(name) + "=" + encodeURIComponent(value))
    .join("&");
}

function say(result) {
  if (result.toArray) {
    answer(["rows", ...result.toArray().map(encoded)]);
  } else {
    const changes = [result.done, result.modifiedCount, result.upsertedCount, result.deletedCount];
    answer(["done", changes.some(each => each) || Boolean(result.insertedId)]);
  }
}

// Errors of the statement itself, of a unique index and of a validator refuse it.
function refuse(error) {
  const certain = [10107, 13435, 13436].includes(error.code)
    || error.name === "MongoServerSelectionError";
  if (error.name === "Error" || [11000, 121].includes(error.code)) {
    answer(["done", false]);
  } else {
    answer([certain ? "failed" : "unknown", encodeURIComponent(error)]);
  }
}
